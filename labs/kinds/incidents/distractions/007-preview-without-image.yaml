version: 1
touches: []
variables:
  preview: [pr-418, pr-1207, pr-2291]
change:
  - kubectl create namespace <<preview>>
  - kubectl -n <<preview>> run <<api>> --image=workbook.example/api:<<preview>>
