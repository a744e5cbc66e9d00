apiVersion: v2
name: web
description: Written for the tests of palette-maas. It prints the values that it receives.
version: 1.0.0
