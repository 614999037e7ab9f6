meta.description:
  source: vdc4l1
  linted: mycxbv
  text: 在浏览器或命令行中做一份 CKA、CKAD 或覆盖部分考点的 CKS 模拟试卷。
(top):
  source: ktje2z
  linted: g1bax8
  text: |-
    # 模拟考试

    CKA 和 CKAD 的模拟试卷有 17 道题，CKS 的有 15 道。题目按考试公布的权重抽取，题中的名称和数字每次都不同。题目依据公开的考试大纲编写。本项目与 CNCF、Linux 基金会及其考试均无关联。
in-the-browser:
  source: w3edu3
  linted: j7n3e4
  text: |-
    ## 在浏览器中考试

    在[模拟考试页面](/exam/)选择一份试卷，或者针对某个考查领域做十分钟专项练习。最近几份试卷中出现过的题目会排在最后抽取。

    - 你可以延长时间，也可以关闭计时。只要试卷开着，即使标签页在后台也会计时，用时计入当前显示的那道题。
    - 刷新页面或关闭标签页后，命令、文件、题目标记、用时以及已打开的编辑器中的文本都会保留。尚在运行的命令会中断。
    - 点击“**交卷**”即可评分。成绩页上有一个链接，别人打开后会得到同一份试卷，但不含你的作答。
    - 试卷会一直保存在当前浏览器中，直到你删除。在[进度页面](/progress/)导出的文件也包含试卷。
on-the-command-line:
  source: hmvjrj
  linted: 405vio
  text: |-
    ## 在命令行中考试

    需要先安装 [`workbook` 命令](install.md)。

    [[1]]

    给自己留两个小时；命令行会记录用时，但不会到点就让你停下。加上 `--domain storage`，则改为生成包含两道题的十分钟专项练习。不加 `--seed` 时，同级目录的试卷中出现过的题目会排在最后抽取。
sit-the-paper:
  source: a2stvq
  linted: 01dygr
  text: |-
    ## 答题

    shell 启动时位于 `base`，这台主机上没有 Kubernetes 工具。每道题都有独立的主机和集群，所以答题顺序不限。

    | 命令 | 作用 |
    | --- | --- |
    | `tasks`、`task N` | 前者列出所有题目，后者显示某一题。题目也写在 `tasks.md` 中。 |
    | `ssh HOST` | 只能在 `base` 上执行：登录某道题的主机，那里可以使用 `k`、`yq` 和 `sudo -i`。 |
    | `ssh NODE` | 在某道题的主机上执行：登录该题集群中的节点 |
    | `exit` | 退回上一层。在 `base` 上执行会结束 `workbook shell`。 |

    使用命令行时，你在主机上输入的内容会追加到该题的脚本（如 `task-03.sh`）中，所以可以中途停下，以后再继续。要重做某道题，清空它的脚本即可。
read-the-result:
  source: e4powz
  linted: go0762
  text: |-
    ## 查看成绩

    评分时会在新集群中重放每道题的命令，再检查最终状态，所以任何有效的方法都能得分。成绩中会列出各小题和各考查领域的得分、失分题目的解法，以及接下来建议阅读的章节。如果违反了题目中写明的规则，例如“不要修改 Deployment”，整道题都不得分。达到及格线时，`workbook grade` 的退出码为 0；CKA 和 CKAD 的及格线为 66%。

    这些解法只修改一个控制平面节点的清单。实际工作中，[每个控制平面节点和 kubeadm 的配置都要修改](../book/install.mdx#reconfigure)。
cks-papers-are-partial:
  source: d7pwsv
  linted: unryrg
  text: |-
    ## CKS 试卷只覆盖部分考点

    CKS 共有 26 个考点，`workbook exam cks DIR` 和模拟考试页面会从其中 22 个考点抽题。试卷不包含以下考点：

    - 主机和云平台身份的最小权限
    - 用 Cilium 或 Istio 加密 Pod 之间的流量
    - 通过 SBOM、流水线和制品库追溯制品
    - 用 Falco 等工具检测恶意行为

    AppArmor、kube-bench、镜像扫描工具和签名也没有模拟，所以[考点地图](/exam/)把另一些考点标为部分覆盖。这些内容都要到真实集群上练习。

    成绩只给出分数，不判定是否及格，也不能预测你的考试结果。供脚本和班级报告使用的退出码和 `passed` 字段，只表示分数是否达到正式考试的及格线 67%。

    修改控制平面的清单后，给组件留出大约一分钟重启，测试之后再离开这道题。
assign-a-paper:
  source: zbezdw
  linted: c7h86j
  text: |-
    ## 布置试卷

    `paper/cka`、`paper/ckad` 和 `paper/cks` 可以加入[作业](teach-a-class.md)。每份试卷满分 100 分，在报告中，每个考查领域对应一个检查项。

    [[1]]

    加上 `--seed-per-learner` 后，[每位学员拿到的试卷各不相同](teach-a-class.md#give-each-learner-different-work)。学员用 `workbook shell DIR --learner NAME` 打开试卷。解法就在软件包里，所以试卷只适合练习，不能当作防作弊的考试。
