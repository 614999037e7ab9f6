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
  source: uky6dm
  linted: 9ieirq
  text: |-
    ## 在浏览器中演练

    在[考试页面](/exam/)选择一份试卷，或针对一个领域练习十分钟。最近几份试卷中出现过的题目会排在最后抽取。
on-the-command-line:
  source: s5p7zb
  linted: jg6bf1
  text: |-
    ## 在命令行中演练

    需要先安装 [`workbook` 命令](install.md)。

    [[1]]

    给自己留两个小时；命令行会记录用时，但不会到点就让你停下。shell 启动时位于 `base`，这台主机上没有 Kubernetes 工具。`tasks.md` 中的每道题都有自己的主机和集群，所以答题顺序不限。退出时，shell 会[询问是否保存](learn.md#saving-in-a-shell)你的答案。
read-the-result:
  source: p0y8ga
  linted: yp0nxa
  text: |-
    ## 查看成绩

    评分时会在新集群中重放每道题的命令，再检查最终状态，所以任何有效的方法都能得分。如果违反了题目中写明的规则，例如“不要修改 Deployment”，整道题都不得分。达到及格线时，`workbook grade` 的退出码为 0；CKA 和 CKAD 的及格线为 66%。

    这些解法只修改一个控制平面节点的清单。实际工作中，[每个控制平面节点和 kubeadm 的配置都要修改](../book/install.mdx#reconfigure)。
cks-papers-are-partial:
  source: ohtthz
  linted: 2zdejn
  text: |-
    ## CKS 试卷只覆盖部分考点

    CKS 共有 26 个考点，`workbook exam cks DIR` 和模拟考试页面会从其中 22 个考点抽题。其余四个考点会列在每份试卷上。AppArmor、kube-bench、镜像扫描工具和签名也没有模拟，所以[考点地图](/exam/)把另一些考点标为部分覆盖。这些内容都要到真实集群上练习。

    成绩只给出分数，不判定是否及格，也不能预测你的考试结果。供脚本和班级报告使用的退出码和 `passed` 字段，只表示分数是否达到正式考试的及格线 67%。

    修改控制平面的清单后，给组件留出大约一分钟重启，测试之后再离开这道题。
