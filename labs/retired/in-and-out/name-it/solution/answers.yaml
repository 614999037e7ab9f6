names:
  pay: { record: cluster-ip, opens: no }
  play: { record: node, opens: no }
  shop: { record: public, opens: yes }
