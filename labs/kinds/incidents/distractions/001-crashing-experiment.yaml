version: 1
touches: []
variables:
  sandbox: [sandbox, playground, dev]
change:
  - kubectl create namespace <<sandbox>>
  - kubectl -n <<sandbox>> run <<api>>-test --image=workbook.example/api:<<nextVersion>>
