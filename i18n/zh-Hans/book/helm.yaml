meta.description:
  source: xf1tiz
  linted: qztteq
  text: 用 Helm Chart 和自己的 values 安装别人的软件，升级时不丢配置，出了问题还能回滚。
(top):
  source: qqfzgc
  linted: v7xiqt
  text: |-
    茶叶店的收据队列和博客都是花钱请别人运行的，店主问你能不能接手。Redis 和 nginx 都有现成的清单，你可以复制过来修改。可作者每发布一个新版本，你就得把所有改动重做一遍。

    用 **Helm** 就只需保存你的差异，安装别人的软件通常都用它。本章使用 Helm 4。
install-a-chart:
  source: u6e8hl
  linted: p4klug
  text: |-
    ## 安装 Chart

    Helm 的软件包叫作 **Chart**，也就是一组清单模板，其中留有待填的空位，如 `replicas: {{ .Values.replicaCount }}`。填入模板的配置叫作 **values**（配置值），Chart 自带它们的默认值。指定一个名称来安装 Chart，就得到一个 **Release**（发布实例）。

    提供 Chart 的 Web 服务器叫作**仓库**（repository）。添加一个仓库，搜索 Redis：

    [[1]]

    `APP VERSION` 是 Redis 的版本，`CHART VERSION` 是清单的版本。安装时一定要指定后者，否则明天装出来的可能就和今天不一样。把 Release 命名为 `queue`：

    [[2]]

    一条命令就建好了 StatefulSet 和 Service，和你之前[手写的](./stateful.mdx)类似。Helm 在你的机器上填好清单，这叫作**渲染**（render），然后提交清单，把发送的内容记在 Secret 里，随即退出。它不是控制器，就算你删掉 StatefulSet，它也不会察觉。

    [[3]]

    `--wait` 让 Helm 一直等到 Pod 就绪。不加的话，只要 API 服务器接受了对象，Helm 就报告 `deployed`，哪怕 Pod 一个也没起来。要装到别的命名空间，加上 `-n NAME --create-namespace`。
install-a-chart/figure1.caption:
  source: 43ce8y
  linted: 4ejy3p
  text: 集群收到的是普通对象，外加一个 Secret，Helm 在其中记录自己发送了什么。
install-a-chart/figure1.alt:
  source: wk0wo7
  linted: h7938o
  text: Helm 把 Chart 和你的 values 合在一起，将生成的 StatefulSet 和 Service 发给集群，并把 Release 的记录存入 Secret。
install-a-chart/figure1.boxes.chart.label:
  source: ei5utb
  linted: o2b50l
  text: Chart
install-a-chart/figure1.boxes.chart.note:
  source: odxrdh
  linted: l0g5wf
  text: 模板和默认值
install-a-chart/figure1.boxes.values.label:
  source: bmpeps
  linted: uh15ij
  text: 你的 values
install-a-chart/figure1.boxes.values.note:
  source: s6r1x3
  linted: cgodpp
  text: -f 和 --set
install-a-chart/figure1.boxes.helm.label:
  source: oedgf2
  linted: q7jfzk
  text: helm
install-a-chart/figure1.boxes.helm.note:
  source: 33o4y8
  linted: 6vnzyj
  text: 在你的机器上
install-a-chart/figure1.boxes.objects.label:
  source: c97crl
  linted: voub18
  text: 对象
install-a-chart/figure1.boxes.objects.note:
  source: 5kb406
  linted: 8cbbkv
  text: StatefulSet、Service
install-a-chart/figure1.boxes.record.label:
  source: mujdia
  linted: bcn2gz
  text: Secret
install-a-chart/figure1.boxes.record.note:
  source: qje30z
  linted: 0blonc
  text: 每个修订版本一个
install-a-chart/figure1.groups.cluster.label:
  source: sbxag3
  linted: e9z1wu
  text: 集群
install-a-chart/figure1.arrows.2.label:
  source: xkue7z
  linted: vu60w1
  text: 提交
install-a-chart/figure1.arrows.3.label:
  source: 7wk3ql
  linted: 243hde
  text: 记录
values:
  source: ehekhl
  linted: 3qogmo
  text: |-
    ### 不要轻信默认值

    趁顾客还没用上这个队列，先放一张收据进去，替换 Pod，再数数还剩几张：

    [[1]]

    收据没了。看看 Chart 的 values 就知道原因：

    [[2]]

    默认值通常只求 Chart 在任何集群上都能启动，哪怕集群没有存储。写一个文件来覆盖它们，嵌套结构保持一致，只列出想改的项：

    [[3]]

    也可以传入 `--set persistence.enabled=true`，它优先于所有文件。点号只有在命令行上才表示嵌套。

    想知道某个值起什么作用，可以用 `helm template`，它只打印清单，不会安装：

    [[4]]

    它添加了 PVC 模板，而已有的 StatefulSet 不能添加这种模板。反正队列是空的，卸载重装即可。这个集群没有 StorageClass，所以由折叠的命令提供一个卷：

    [[5]]

    收据保住了，茶叶店的 `worker` 可以把它发出去：

    [[6]]

    现在再执行 `helm uninstall`，这个 PVC 会保留，因为它是 StatefulSet 创建的。直接写在 Chart 清单里的 PVC 则通常会被删除。

    [[7]]
change-a-value:
  source: iwwwbh
  linted: mv20ig
  text: |-
    ### 安装后修改配置值

    接下来是博客，它的页面经常要改。图中的博客有三个副本，因为安装时传了 `-f site.yaml`。试着只改它的页面。

    [[1]]
change-a-value/explorable1.title:
  source: 9fo9mg
  linted: iwo2qd
  text: 只改一个值，不丢其他值
change-a-value/explorable1.caption:
  source: 4twxj0
  linted: o3wfuw
  text: Helm 每次升级都根据 Chart 和你传入的 values 重新生成。找出能保住三个副本的命令，再换成新版 Chart 试试。
change-a-value/explorable1.alt:
  source: kxb9z0
  linted: lbmnsp
  text: 图中列出 Release 升级前后的 values。Deployment 要么保持三个副本，要么因副本数退回 Chart 的默认值而只剩一个。
change-a-value/explorable1.controls.pass.label:
  source: bh5b38
  linted: 8qm40l
  text: 同时传入
change-a-value/explorable1.controls.pass.options.0.label:
  source: l8gb6j
  linted: u5orcf
  text: 无
change-a-value/explorable1.controls.chart.label:
  source: ovz5mm
  linted: sn1qmt
  text: Chart 版本
change-a-value/explorable1.pictures.1.rows.0.label:
  source: 0df6ad
  linted: wsv7ct
  text: 升级前的 values
change-a-value/explorable1.pictures.1.rows.1.label:
  source: dfkq0w
  linted: jpic43
  text: 升级后的 values
change-a-value/explorable1.pictures.1.rows.2.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
change-a-value/explorable1.results.0.text:
  source: odywdf
  linted: 3vaise
  text: '**三个副本都换上了新页面**。文件再次提供了副本数，`--set` 则设置了页面。'
change-a-value/explorable1.results.1.text:
  source: n6snak
  linted: 1flsgz
  text: '**只剩一个副本**。Chart 2.0.0 给 `replicaCount` 改了名，没有模板再读取旧名字。'
change-a-value/explorable1.results.2.text:
  source: 3an0ri
  linted: 4u83zq
  text: '**只剩一个副本**。你只传了页面，其他值就都退回了 Chart 的默认值。'
upgrade-and-roll-back:
  source: bns8lj
  linted: msyc02
  text: |-
    ## 升级与回滚

    自己动手安装这个博客：

    [[1]]

    `helm upgrade` 给 Release 换上新的 values 或新版 Chart，每次变更都是一个带编号的**修订版本**（revision）。店主想发一则促销公告：

    [[2]]

    促销刚开始，副本就只剩一个了。`--set` 看着像打补丁，其实**升级会重新渲染整个 Chart**。只要传入任何一个值，Helm 就从 Chart 的默认值重新开始，丢掉你上次传的值。找到正确的修订版本，退回去：

    [[3]]

    回滚本身也是一个新的修订版本。与 `kubectl rollout undo` 不同，它涵盖 Release 的所有对象，包括存放页面的 ConfigMap。但它恢复不了数据，因为 Helm 的记录里只有 Chart、values 和清单。

    所以要把 values 写进文件，纳入版本控制，每次都传入。别图省事用 `--reuse-values` 代替，它会把旧 Chart 的默认值也带进新版。密码不要写进 values，免得留在那份记录里：大多数 Chart 都可以改为指定已有 Secret 的名称。
preview:
  source: k73jqz
  linted: u3nl3w
  text: |-
    ### 预览新版本

    即使文件没错，换了新版 Chart 也可能出问题。升级到 2.0.0 之前，先对比两个版本用它渲染出的结果：

    [[1]]

    你要的是新版 nginx，却差点又丢掉两个副本。即使没有模板读取某个值，Helm 通常也照收不误，所以改了名或拼错的值都不会报错。改好文件再升级：

    [[2]]

    以后就用这条命令。有了 `--install`，首次安装也能用它。`--rollback-on-failure`（Helm 3 中叫 `--atomic`）会等待 Pod，如果它们无法就绪，就撤销这次升级。

    [[3]]
troubleshooting:
  source: 7fw5p4
  linted: j8ycql
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `release: not found` | Release 在别的命名空间 | `helm list -A` |
    | 升级后某项设置消失 | 没有再次传入 | `helm get values NAME --revision N` |
    | 某个值不生效 | 拼写有误，或 Chart 给它改了名 | `helm show values CHART`、`helm get manifest` |
    | 升级因 `conflict` 失败 | 有人用 kubectl 改过该字段，成了它的[所有者](./crds.mdx#who-owns-which-field) | `helm upgrade … --force-conflicts` 会覆盖对方的改动（Helm 4） |
    | `another operation (install/upgrade/rollback) is in progress` | 另一条 Helm 命令还在运行，或中途被打断 | 先看 `helm history NAME`，确认没有命令在运行后再 `helm rollback` |
    | `cannot reuse a name that is still in use`，或 `has no deployed releases` | 同名 release 已存在，可能是某次没完成的安装留下的 | `helm history NAME` |
    | `exists and cannot be imported into the current release`：`invalid ownership metadata` | 这个对象是 kubectl 或别的 release 创建的 | `kubectl get KIND NAME -o yaml` |
    | `INSTALLATION FAILED` 或 `UPGRADE FAILED`，并带有 `context deadline exceeded` 或 `timed out waiting for the condition` | Helm 等待的 Pod 或钩子迟迟没有就绪 | `kubectl get pods,jobs` |
summary:
  source: 74whvh
  linted: 7rkl60
  text: |-
    ## 小结

    - Helm 用你的 values 渲染 Chart，把结果作为 Release 部署到集群，并把每个修订版本记录在 Secret 中。
    - 先读 Chart 的默认值，并用 `helm template` 预览改动。
    - 固定 Chart 的版本，把 values 写进文件，每次升级都传入这个文件。
    - `helm rollback` 能恢复先前修订版本的对象，但不能恢复数据。

    想自己写 Chart，可以看[附录](./helm-charts.mdx)。茶叶店需要第二个环境，不过用不着模板。[下一章](./kustomize.mdx)直接用现有的清单来搭建。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: o3e5ug
  linted: lip3s1
  text: |-
    ## 延伸阅读

    - [使用 Helm](https://helm.sh/docs/intro/using_helm/)
    - [镜像仓库中的 Chart](https://helm.sh/docs/topics/registries/)，直接用 `oci://` 地址安装，不需要 `helm repo add`（这里未模拟）
