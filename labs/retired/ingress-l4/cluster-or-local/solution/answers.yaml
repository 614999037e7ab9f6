policies:
  cluster: { crowded: "300", single: "300", empty: yes, sender: node }
  local: { crowded: "200", single: "600", empty: no, sender: client }
