name: End-to-end tests

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  group:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        group: [applications, containers, faults, scale, simulation, slow]
        form: [short]
        include:
          # compat is the longest group, so two machines share it.
          - { group: compat, form: short, half: 1, options: --half=1 }
          - { group: compat, form: short, half: 2, options: --half=2 }
          # These add every RocketMQ version and kind of broker, and repeat the faults.
          - { group: compat, form: long, half: 1, options: --half=1 -Draftns.full=true -Draftns.sidebyside.seeds=200 }
          - { group: compat, form: long, half: 2, options: --half=2 -Draftns.full=true -Draftns.sidebyside.seeds=200 }
          - { group: containers, form: long, options: -Draftns.full=true -Dit.test=KubernetesPageE2E }
          - { group: faults, form: long, options: -Draftns.full=true }
          - { group: scale, form: long, options: -Draftns.full=true }
          - { group: faults, form: liveness, options: -Draftns.full=true -Draftns.rounds=20 -Dit.test=LivenessE2E }
          - { group: faults, form: lifecycle, options: -Draftns.full=true -Draftns.rounds=100 -Dit.test=LifecycleRoundsE2E }
          - group: faults
            form: clients
            options: -Draftns.full=true -Draftns.rounds=10 -Dit.test=ClientFaultsE2E,LinearizableKvE2E,NodeKillE2E
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0 # The upgrade tests build the former release.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Put the wrapper's Maven on the PATH
        run: ./mvnw --version | sed -n 's|^Maven home. \(.*\)|\1/bin|p' >> "$GITHUB_PATH"
      - uses: mamba-org/setup-micromamba@v2
      - run: sudo env "PATH=$PATH" tools/install-test-tools
      - if: matrix.group == 'containers'
        uses: helm/kind-action@v1
        with:
          cluster_name: kind
      - name: Run the group as root, for network namespaces and loop mounts
        id: group
        if: matrix.form == 'short' || github.ref_type != 'tag' # A release does not wait for the long forms.
        run: >
          sudo env "PATH=/opt/raftns-test-tools/bin:$PATH" "JAVA_HOME=$JAVA_HOME"
          "KUBECONFIG=$HOME/.kube/config" "RAFTNS_LOAD_IMAGE=kind load docker-image"
          tools/test-group ${{ matrix.group }} ${{ matrix.options }}
      - name: Make root's logs readable
        if: failure()
        run: sudo chown -R "$USER" .
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports-${{ matrix.group }}${{ matrix.half }}-${{ matrix.form }}
          path: |
            target/test-groups
            */target/lab/**/*.log
            */target/lab/**/*.tsv
            */target/figures
      - name: List the cases that pass when repeated # The job stays failed.
        if: failure() && steps.group.outcome == 'failure' && matrix.form == 'short'
        run: >
          sudo env "PATH=/opt/raftns-test-tools/bin:$PATH" "JAVA_HOME=$JAVA_HOME"
          "KUBECONFIG=$HOME/.kube/config" "RAFTNS_LOAD_IMAGE=kind load docker-image"
          tools/test-group ${{ matrix.group }} --resume ${{ matrix.options }}
