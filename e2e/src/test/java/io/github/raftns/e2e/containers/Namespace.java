package io.github.raftns.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;

/** Owns a namespace that does not exist yet. Closing the shell prints the state of its pods, and deletes it. */
final class Namespace {
    private final Shell shell;
    private final String name;

    Namespace(Shell shell, String name) throws InterruptedException {
        this.shell = shell;
        this.name = name;
        assertThat(shell.run("kubectl get namespace $1 --ignore-not-found", name))
                .as("The tests need the namespace %s for themselves. Delete it, or use another cluster", name)
                .isEmpty();
        shell.atClose("""
        kubectl -n %1$s get pods,pvc -o wide
        kubectl -n %1$s get pods -o name | xargs -rn 1 kubectl -n %1$s logs --all-containers --prefix --tail=200 || true
        kubectl delete namespace %1$s --ignore-not-found
        """.formatted(name));
    }

    String kubectl(String arguments) throws InterruptedException {
        return shell.run("kubectl -n " + name + " " + arguments);
    }
}
