knob:
  source: iydr4t
  linted: v5edlu
  text: 部件
nothing:
  source: iqh9ii
  linted: xdv0mz
  text: 无
