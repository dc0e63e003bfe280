package dev.inlay.test.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.test.TestContract;
import dev.inlay.test.jobs.Office.OfficeTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Each test edits the file into that of an earlier version. */
@OfficeTest
class ContractFileTests {

    private static final String DELIVER = """
            task Mails.deliver:
              parameters:
                letters:
                  list:
                    fields:
                      to: String
                      written: OffsetDateTime
            """;

    private final Map<String, Object> variables = new HashMap<>(Map.of("CI", "false"));

    @Autowired
    ConfigurableApplicationContext context;

    private Path file;
    private String current;

    @BeforeEach
    void writeFile(@TempDir Path folder) throws IOException {
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("build", variables));
        file = folder.resolve("contracts/office.yaml");
        check();
        current = Files.readString(file);
    }

    @AfterEach
    void restoreEnvironment() {
        context.getEnvironment().getPropertySources().remove("build");
    }

    private void check() {
        TestContract.assertCompatible(context, file.toString());
    }

    private String earlier(String now, String before) throws IOException {
        assertThat(current).contains(now);
        return Files.readString(Files.writeString(file, current.replace(now, before)));
    }

    @Test
    void theFileShowsEachMethodWithItsShapesAndPassesAsWindowsSavesIt() throws IOException {
        assertThat(current).contains(DELIVER, "schedule Reports.repeated:");
        variables.put("CI", "true");
        Files.writeString(file, "\uFEFF" + current.replace("\n", "\r\n"));

        check();
    }

    @Test
    void aRenamedFieldFailsWithItsHarmAndItsCureUntilItIsAccepted() throws IOException {
        String earlier = earlier("  to: String", "  recipient: String");

        assertThatThrownBy(this::check).isInstanceOf(AssertionError.class).hasMessageContaining("""
                        task Mails.deliver
                          change: the field 'letters[].recipient' is gone, and the code has 'to' instead
                          harm:   stored work would run without its value, so it waits
                          cure:   if it was renamed, annotate the new field with @JsonAlias("recipient")""");
        assertThat(file).hasContent(earlier);
        earlier(DELIVER, "");
        check();
        assertThat(file).hasContent(current);
    }

    @Test
    void aRenamedMethodFails() throws IOException {
        earlier("task Mails.deliver:", "task Mails.post:");

        assertThatThrownBy(this::check).hasMessageContainingAll("task Mails.post", "tasks wait", "formerNames");
    }

    @Test
    void aRenamedScheduleFailsAndARemovedOneDoesNot() throws IOException {
        earlier("schedule Reports.repeated:", "schedule Reports.again:");
        assertThatThrownBy(this::check).hasMessageContainingAll("schedule Reports.again", "both names run");

        earlier("schedule Reports.repeated:", "schedule Reports.again: {}\nschedule Reports.repeated:");
        check();
    }

    @Test
    void aHarmlessChangeRewritesTheFileExceptOnABuildServer() throws IOException {
        String earlier = earlier("          to: String\n", "");
        variables.put("CI", "true");
        assertThatThrownBy(this::check).hasMessageContainingAll("is out of date", "the field 'letters[].to' is new");
        assertThat(file).hasContent(earlier);

        variables.put("CI", "false");
        check();

        assertThat(file).hasContent(current);
    }

    @Test
    void aFileWithAMergeConflictIsNotOverwritten() throws IOException {
        String damaged = earlier(DELIVER, "<<<<<<< HEAD\n" + DELIVER + "=======\n");

        assertThatThrownBy(this::check).hasMessageContaining("office.yaml cannot be read");
        assertThat(file).hasContent(damaged);
    }
}
