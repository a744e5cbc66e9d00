name: Bug report
description: Something fails or gives a wrong result.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >-
        Report a vulnerability privately instead, as `SECURITY.md` describes. Remove API keys, passwords and user data
        from everything that you paste.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: Include the whole error, with its code and hint.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can it be reproduced?
      description: >-
        Give the command or code, and the document. Say whether it also happens on the simulator
        (`palette-maas simulate`).
    validations:
      required: true
  - type: textarea
    id: doctor
    attributes:
      label: Output of `palette-maas doctor`
      description: >-
        The output names your servers and users. To leave those out, run `palette-maas doctor --report report.json` and
        paste that file instead. If the problem involves no server, write "none".
      render: text
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version and platform
      description: >-
        The output of `palette-maas --version`, the commit that you built, your operating system, and the language if
        you use an SDK.
    validations:
      required: true
