package dev.inlay.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.cli.FakeCheckout;
import dev.inlay.cli.Inlay;
import dev.inlay.cli.InlayProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command in a JVM of its own, with an ASCII locale. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no sh")
@Tag("slow")
class UserLocaleTests {

    @TempDir
    Path home;

    @Test
    void theTextOfATemplateReachesTheApplicationWithoutTheLauncher() throws IOException {
        Files.writeString(home.resolve("inlay.yaml"), """
                version: 1
                common: {appLogDestination: console, sidecar: false}
                apps:
                - {appDirPath: ., appID: a, env: {CITY: Zürich, shop.city: Genève}, command: [env]}
                - {appDirPath: ., appID: b, command: [printf, '[%s]', 'it''s $HOME \\n `é`', '', 東京]}
                """);
        ProcessBuilder builder = InlayProcess.builder(home, home.resolve("output"), "run", "-f", ".");
        builder.environment().put("LC_ALL", "C");

        assertThat(output(builder))
                .contains("a │ CITY=Zürich", "a │ shop.city=Genève", "a │ LC_ALL=C")
                .contains("b │ [it's $HOME \\n `é`][][東京]")
                .noneMatch(line -> line.contains("INLAY_START_SCRIPT"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"export LC_ALL=C", "unset LC_ALL"})
    void argumentsReachTheApplicationThroughTheLauncherWithTheLocaleOfTheUser(String locale) throws IOException {
        FakeCheckout.create(home);
        write("jdk/bin/javac", "");
        write("jdk/release", "JAVA_VERSION=\"25\"\n");
        // In place of the jar, which is built after the tests.
        List<String> java = InlayProcess.javaCommand(Inlay.class);
        write(
                "jdk/bin/java",
                """
                #!/bin/sh
                case "$*" in *' -jar '*) ;; *) exit 1 ;; esac
                until [ "$1" = -jar ]; do
                  case $1 in -Dinlay.user-lc-all=*) property=$1 ;; esac
                  shift
                done
                shift 2
                """ + "exec '" + java.get(0) + "' \"$property\" '" + String.join("' '", java.subList(1, 4))
                        + "' \"$@\"\n");
        assertThat(home.resolve("jdk/bin/java").toFile().setExecutable(true)).isTrue();
        assertThat(home.resolve("jdk/bin/javac").toFile().setExecutable(true)).isTrue();
        write("start", "unset LANG LC_CTYPE; " + locale + "; export JAVA_HOME=$PWD/jdk\n" + """
                mkdir Genève
                sh inlay run --sidecar=false --resources-path Genève -- sh -c 'echo "$0 ${LC_ALL-unset} ${INLAY_RESOURCES_PATHS##*/}"' Zürich
                status=$?; rmdir Genève; exit $status
                """);

        assertThat(output(InlayProcess.builder(home, home.resolve("output")).command("sh", "start")))
                .contains("Zürich " + (locale.startsWith("unset") ? "unset" : "C") + " Genève");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.writeString(home.resolve(file), text);
    }

    private List<String> output(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        assertThat(process.onExit()).succeedsWithin(Duration.ofSeconds(60));
        List<String> lines = Files.readAllLines(home.resolve("output"));
        assertThat(process.exitValue()).as("%s", lines).isZero();
        return lines;
    }
}
