meta.description:
  source: bi72n8
  linted: 2dhgmu
  text: 把清单保存在模拟的 Git 仓库中，再由 Flux 交付到集群。
(top):
  source: y5qtu3
  linted: 11xou8
  text: |-
    # Git 与 Flux

    在实验、[演练场](playground.md)和 `workbook shell` 中，终端都提供 `git` 和 `flux`。两者都是模拟的，因此仓库会随集群一起回退，重新加载页面或通过链接打开后也仍然存在。
deliver-a-first-commit:
  source: 166acb
  linted: f0ngee
  text: |-
    ## 交付第一个提交

    [[1]]

    此后，Flux 会在一分钟内应用推送的每个提交，并撤销你用 kubectl 所做的修改。
git:
  source: xj96w7
  linted: o50dbh
  text: |-
    ## Git

    服务器 `git.workbook.example` 无需登录。第一次推送会创建仓库，所推送的分支成为默认分支。笔记本电脑上的目录也可以作为远程仓库。

    输出与 Git 2.39 写入管道时相同，因此 `git log` 只有加上 `--decorate` 才显示分支名。不会打开编辑器，请用 `-m` 传入提交说明。

    这里没有合并提交、交互式变基、stash、reflog、钩子和拉取请求。如果分支已经分叉，请运行 `git pull --rebase`。变基或撤销提交遇到冲突时会拒绝执行，不做任何改动。

    `.git` 是一个目录，可以复制、移动和删除，但真正的 Git 读不了它，下载的作答中也不包含它。
flux:
  source: qbsx2c
  linted: k9nw9f
  text: |-
    ## Flux

    Flux 2.8 有两种资源已被模拟。GitRepository 跟踪一个分支、标签或提交。Kustomization 构建其中的一个目录，用 Server-Side Apply 应用构建结果，清理已从中移除的对象，还可以等待对象健康或等待其他 Kustomization。

    控制器依据规范和源代码实现，没有实测记录可供比对，因此时序和事件的顺序可能与真实集群不同。

    真实的 `flux` 可以配合 [`workbook serve`](real-clients.md) 使用，包括 `flux install`。你自己的 Git 无法访问模拟的服务器，因此请在 `--set-up FILE` 的脚本中创建仓库。
in-your-own-lab:
  source: v3z3m0
  linted: l7q8ns
  text: |-
    ## 用于你自己的实验

    把 `flux` 加入集群的 `addOns`，并在 `setUp` 中用命令创建历史。`git commit --author="Bo Chen <bo@example.com>" --date="3 days ago"` 可以为提交指定其他作者和日期。

    请在 `/tmp` 下创建这段历史，让学习者自己克隆，并使用 `answer: commands`，不设 `editable` 文件。如果任务或参考答案里有 `git clone`，编辑器会为克隆得到的文件留出位置。每次编辑都和命令记录在一起，所以评分时会按原来的顺序重放编辑、提交和停顿。`editable` 文件则会在第一条命令之前就写入。

    把 `durationSeconds` 设得比 Flux 的周期长，检查看到的才是持久的结果。图示 [`gitops`](lab-pictures.md) 可以对比 Git 与集群。
limits:
  source: adk2f0
  linted: asjaiw
  text: |-
    ## 限制

    | 项目 | 上限 | 超出后 |
    | --- | --- | --- |
    | 一个仓库的历史 | 约 1.5 MB 内容 | 命令不做任何改动 |
    | 一个工作区 | 1,000 个文件和目录 | 命令不做任何改动 |
    | 单个文件内的一次修改 | 5,000 行 | 不显示差异 |
    | 服务器上的仓库 | 20 | 推送被拒绝 |
    | 一个 Kustomization 中的对象 | 500 | 构建失败 |
    | Flux 的间隔 | 至少 5 秒 | 按 5 秒计 |
