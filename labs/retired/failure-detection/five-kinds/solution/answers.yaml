fates:
  deployment: { waited: yes, confirmed: yes }
  stateful-set: { waited: no, confirmed: yes }
  daemon-set: { waited: no, confirmed: no }
  job: { waited: yes, confirmed: yes }
  bare: { waited: no, confirmed: no }
twins: 1
