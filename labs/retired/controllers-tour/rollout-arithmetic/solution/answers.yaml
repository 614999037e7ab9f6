limits: { "3": { fewest: 3, most: 4 }, "4": { fewest: 3, most: 5 }, "5": { fewest: 4, most: 7 } }
changes:
  image: { rollout: yes }
  replicas: { rollout: no }
  memory: { rollout: yes }
  strategy: { rollout: no }
  own-label: { rollout: no }
