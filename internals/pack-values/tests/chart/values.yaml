replicas: 1
affinity: {spread: required}
probe: {http: {path: /}, delay: 5}
args: [--quiet]
tcp: {5432: default}
onlyInChart: {enabled: true}
