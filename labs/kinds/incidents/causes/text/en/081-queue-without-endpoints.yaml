explanation: >-
  A Pod must have every label of a selector, so the Service lost its endpoint and kube-proxy rejected connections to it. The API accepts an
  order even if it cannot queue the receipt, so no request failed, and each of those receipts was lost. Remove the label from the selector, or
  add it to the StatefulSet's template. Then queue the receipts that the API's log reports as lost.
diagnosis:
  - The API stores each order, but the queue's Service refuses its connections.
  - It has no endpoints, and its selector has two labels.
  - The Pod has only one of them.
