package dev.inlay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The step that needs Docker and the cluster of KUBECONFIG. The image gets there by images/load.sh, or by the command in IMPORT_IMAGE, which
 * reads it from its standard input.
 */
class KubernetesTests {

    @Test
    void theShopRunsAsAPlainDeployment(@TempDir Path folder) throws IOException {
        assertThat(System.getenv("KUBECONFIG"))
                .as("KUBECONFIG (expected: a cluster for tests)")
                .isNotBlank();
        try (Reader reader = new Reader(folder)) {
            String importer = System.getenv("IMPORT_IMAGE");
            reader.replace(
                    "kind load docker-image shop:1",
                    importer == null
                            ? "HOME='%s' '%s/images/load.sh' shop:1"
                                    .formatted(Tutorial.property("user.home"), Tutorial.ROOT)
                            : "docker save shop:1 | " + importer);
            reader.replace("shop:1", reader.name() + ":1");
            reader.replace("-n tutorial", "-n " + reader.name());
            reader.replace("namespace tutorial", "namespace " + reader.name());
            reader.skipThrough(9);
            try {
                reader.run("mvn package -DskipTests && docker build -t shop:1 .");
                reader.follow(10, 10);
            } finally {
                System.out.println(reader.run("""
                        set +e
                        kubectl -n tutorial get events
                        kubectl -n tutorial logs --selector app --prefix --tail 100
                        kubectl delete namespace tutorial --ignore-not-found
                        docker rmi shop:1
                        true
                        """));
            }
        }
    }
}
