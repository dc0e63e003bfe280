package dev.inlay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the reader does in a browser, with curl in its place. */
final class DashboardStep {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String BROWSER = "curl -fsL -b cookies.txt -c cookies.txt ";

    private DashboardStep() {}

    static void follow(Reader reader) throws IOException {
        await().atMost(LIMIT).until(() -> reader.run("cat application.log").contains("Inlay's dashboard: "));
        String link = find("Inlay's dashboard: (\\S+)", reader.run("cat application.log"));
        String root = link.substring(0, link.indexOf("/login"));
        await().atMost(LIMIT).untilAsserted(() -> assertThat(reader.run(BROWSER + "'" + link + "'"))
                .contains("shop has 1 failed job", "NoSuchFileException"));
        String failed = reader.run(BROWSER + "'" + root + "/jobs?view=failed'");

        reader.run("mkdir invoices");
        reader.run(BROWSER
                + "%s/jobs -d app=shop -d action=retry -d token=%s -d item0=%s"
                        .formatted(root, valueOf("token", failed), valueOf("item0", failed)));

        await().atMost(LIMIT).untilAsserted(() -> assertThat(reader.run("cat invoices/3.txt"))
                .isEqualTo("Invoice for order 3"));
        assertThat(reader.run(BROWSER + root + "/workflows")).contains("completed");
    }

    private static String valueOf(String field, String page) {
        return find("name=\"" + field + "\" value=\"([\\w-]+)", page);
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return found.group(1);
    }
}
