title: A memory leak among three changes
change: "The workers were changed three times in two minutes: they got release 1.3, then the setting `<<setting.name>>`, and then a slightly lower memory limit."
explanation: >-
  Release 1.3 leaks 1 MiB each second. At the limit, the kernel kills a worker without warning, which loses the receipt that it is sending.
  The graph of memory is flat until the release and a sawtooth from then on, so the two later changes did not start it. A working set that
  is merely too large levels off, but a leak reaches any limit. Go back to <<version>>, and keep the other changes.
diagnosis:
  - The workers have been killed for exceeding their memory limit.
  - Their memory in MiB over the last six minutes, by image. It was flat with the old release, and has climbed and dropped ever since.
  - The first climb began with the oldest ReplicaSet that has the new image, before the other two changes.
wrong:
  higher-limit: A higher limit helps if the memory levels off below it. On the dashboard, check whether it ever does, and when its shape changed.
  remove-the-setting: A setting's name does not prove what it does. Compare the time of each revision with the minute in which the graphs changed.
