package dev.inlay.internal.error;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.boot.GeneratedPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ErrorPagesTests {

    private static final Path FOLDER = GeneratedPage.GUIDE.resolve("errors");

    @Test
    void eachErrorCodeHasAPageThatSaysWhatTheCatalogueSays() throws IOException {
        Map<String, String> pages = new ErrorPages().pages();

        for (Map.Entry<String, String> page : pages.entrySet()) {
            GeneratedPage.check(ErrorPagesTests.class, FOLDER.resolve(page.getKey()), page.getValue());
        }
        if (GeneratedPage.isRewriting()) {
            deleteOthers(pages.keySet());
        }
        assertThat(files()).containsExactlyInAnyOrderElementsOf(pages.keySet());
    }

    private static void deleteOthers(Set<String> pages) throws IOException {
        for (String file : files()) {
            if (!pages.contains(file)) {
                Files.delete(FOLDER.resolve(file));
            }
        }
    }

    private static Set<String> files() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
        }
    }
}
