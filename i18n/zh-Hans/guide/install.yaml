(top):
  source: 06rcvv
  linted: 92i8sc
  text: |-
    # 安装命令行工具

    这个命令需要 Node.js 26 或更高版本，有 `workbook` 和 `kube-workbook` 两个名字。它没有发布到 npm 仓库，那里名为 `workbook` 的包与本项目无关，所以不要运行 `npx workbook`。

    从克隆的仓库或 Git URL 安装时，Node.js 还必须能运行 TypeScript。[官方版本](https://nodejs.org)都支持，但有些 Linux 发行版去掉了这项功能。从 tar 包安装则没有这个要求。
from-a-clone:
  source: br9eaa
  linted: ijfb7d
  text: |-
    ## 从克隆的仓库安装

    这是最快的方式。把 `URL` 换成仓库地址：

    [[1]]

    装好的命令只是指向这个仓库的链接，所以不要删除仓库，更新时运行 `git pull` 即可。首次运行会下载约 30 个包。要阅读本书，就在仓库中运行 `npm start`。

    如果仓库属于其他用户，首次运行必须由其所有者完成。如果 npm 无权写入全局目录，可以跳过安装这一步，用 `node kube-workbook/src/cli/bin.mjs` 代替 `workbook`。
from-a-tarball:
  source: 3patg1
  linted: nx1rni
  text: |-
    ## 从 tar 包安装

    tar 包中既有命令，也有构建好的本书网站，所以教师可以只构建一次，再分发给大家。在克隆的仓库中运行 `npm pack`，它会安装构建工具并完成构建，需要几分钟。安装 tar 包时无需联网：

    [[1]]
from-a-git-url:
  source: l4ahcy
  linted: iv3euf
  text: |-
    ## 从 Git URL 安装

    npm 会构建软件包，这需要几分钟。不加 `--allow-git=all` 时，npm 12 会拒绝 Git URL。把 `URL` 换成仓库地址，把 `COMMIT` 换成某次提交或某个分支：

    [[1]]

    对于需要构建的包，某些版本的 npm 无法从 Git URL 全局安装：它虽然报告成功，留下的却是失效的链接。想要全局命令，就先生成 tar 包，再安装 `npm pack` 输出的那个文件：

    [[2]]

    构建时间大多花在本书网站上，设置 `WORKBOOK_SITE=none` 可以跳过这部分，此时除 `workbook read` 外的命令都照常可用。
on-windows:
  source: rft2pm
  linted: 16u9kl
  text: |-
    ## 在 Windows 上

    命令在 Wine 和 Linux 的 PowerShell 中测试过，但没有在真正的 Windows 或 macOS 上测试。`workbook` 建议的命令已经加好了引号，适用于 cmd、PowerShell 和 Git Bash。

    - 如果 PowerShell 提示禁止运行脚本，就改为输入 `npm.cmd` 和 `workbook.cmd`，或者改用 cmd。
    - 默认的编辑器是记事本，可以用 `EDITOR` 另行指定，例如 `code --wait`。
    - 本手册在命令前写有 `NAME=VALUE` 的地方，在 cmd 中要先运行 `set "NAME=VALUE"`，在 PowerShell 中要先运行 `$env:NAME = "VALUE"`。
use-it-from-a-script:
  source: lingd0
  linted: evr9jv
  text: |-
    ## 在脚本中使用

    `kube-workbook/engine` 是模拟器，`kube-workbook/labs` 是评分器。两者都是 ES 模块，附带 TypeScript 类型定义。

    [[1]]

    world 是不可变的值，因此修改集群的函数会返回一个新的 world，例如 `exec(world, line).world`。各函数的说明见类型定义。如果某次更新导致使用这些名称的脚本无法运行，`CHANGELOG.md` 会给出升级步骤。

    | 用途 | 模块 | 名称 |
    | --- | --- | --- |
    | 启动集群 | `engine` | `boot`、`workers`、`cluster`、`kubeadmCluster` |
    | 修改集群 | `engine` | `exec`、`request`、`writeFile`、`inject`、`advance`、`advanceWhen` |
    | 读取集群 | `engine` | `objectAt`、`objectsIn`、`view`、`trafficOf`、`containerLogs`、`trace`、`narrate`、`notSimulatedSince` |
    | 录制和回放 | `engine` | `record`、`replay`、`digest` |
    | 查找练习 | `labs` | `chapters`、`chapterOf`、`labs`、`labOf`、`quizzes`、`quizOfChapter` |
    | 开始练习并评分 | `labs` | `startOf`、`starterOf`、`grade`、`pointsOf`、`judgeItem` |
    | 显示任务或结果 | `labs` | `titleOf`、`taskOf`、`sentenceOf`、`storyOf` |
