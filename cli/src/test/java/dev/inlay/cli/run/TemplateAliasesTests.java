package dev.inlay.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class TemplateAliasesTests {

    private static RunTemplate read(String apps) throws InvalidRunException {
        return TemplateReader.readText("version: 1\napps:\n" + apps, Path.of(""), warning -> {});
    }

    @Test
    void applicationsCanShareSettingsByAliases() throws InvalidRunException {
        assertThat(read("- &a {appDirPath: ., appID: a}\n- {<<: *a, appID: b}\n")
                        .apps())
                .hasSize(2);
    }

    @Test
    void manyAliasesOfOneTextAreRefused() {
        String apps = "- appID: &a " + "x".repeat(50_000) + "\n  command: [" + "*a,".repeat(10_000) + "]\n";

        assertThatThrownBy(() -> read(apps))
                .isInstanceOf(InvalidRunException.class)
                .hasMessageContaining("write fewer aliases");
    }

    @Test
    void aMappingThatMergesItselfIsRefused() {
        assertThatThrownBy(() -> read("- &a {<<: *a}\n"))
                .isInstanceOf(InvalidRunException.class)
                .hasMessageContaining("endless levels");
    }

    @Test
    void aliasesThatLeadTooDeepAreRefused() {
        StringBuilder apps = new StringBuilder("- &a0 x\n");
        for (int i = 1; i <= 7; i++) {
            apps.append("- &a" + i + " " + "[".repeat(40) + "*a" + (i - 1) + "]".repeat(40) + "\n");
        }

        assertThatThrownBy(() -> read(apps.toString()))
                .isInstanceOf(InvalidRunException.class)
                .hasMessageContaining("200 levels");
    }
}
