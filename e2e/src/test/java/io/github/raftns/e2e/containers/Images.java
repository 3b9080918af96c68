package io.github.raftns.e2e.containers;

import io.github.raftns.e2e.Page;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Builds the images of the tests. Docker's cache makes a repeated build quick. */
final class Images {
    /** Nothing is pushed or pulled under this name. */
    static final String REGISTRY = "localhost";

    private Images() {}

    /** Builds the image of this checkout, and returns its name. */
    static String node(Shell shell) throws IOException, InterruptedException {
        shell.run(Page.KUBERNETES.block("Build the image", 1));
        return REGISTRY + "/raftns:" + shell.run("sed -n 's/^appVersion: //p' deploy/helm/raftns/Chart.yaml");
    }

    /** Builds an image with the classes of an application, and returns its name. */
    static String application(Shell shell, ApplicationSpec spec) throws InterruptedException {
        String image = REGISTRY + "/application:" + spec.program().toLowerCase(Locale.ROOT);
        shell.run("""
        IFS=: read -ra entries <<< "$2"
        rm -rf application && cp -R "${entries[0]}" application && cp "${entries[@]:1}" application
        printf '%s\\n' 'FROM eclipse-temurin:25-jre-noble' 'COPY . /application' > application/Dockerfile
        docker build --quiet --tag "$1" application
        """, image, ApplicationBuild.classPath(spec));
        return image;
    }

    /** @param enter the words, separated by spaces, that run a command in a container of the application's image */
    static StockApplication startApplication(Shell shell, ApplicationSpec spec, String enter) {
        List<String> java = new ArrayList<>(List.of((enter + " java -Xmx256m").split(" ")));
        java.addAll(JavaProgram.SMALL);
        return StockApplication.startElsewhere(shell.lab(), spec, java, "/application:/application/*");
    }

    static void loadIntoCluster(Shell shell, String image) throws InterruptedException {
        shell.run("$RAFTNS_LOAD_IMAGE $1", image);
    }
}
