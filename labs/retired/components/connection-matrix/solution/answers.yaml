matrix:
  place: [ scheduler-api, kubelet-api ]
  scale: [ scheduler-api, controllers-api, kubelet-api ]
  logs: [ kubelet-api ]
  follow: [ scheduler-api, controllers-api, kubelet-api, proxy-api ]
