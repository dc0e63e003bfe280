package dev.inlay.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual describes the present, so its pages name no commit. */
class CommitHashTests {

    /** Their subject is what releases have stored. */
    private static final Set<String> PAGES_ON_RELEASES = Set.of("docs/reference/formats.md", "docs/upgrading.md");

    /**
     * Digits and letters, as many as Git prints. A part of a UUID does not count, nor a quoted value or one in a path, which is
     * an example of an id.
     */
    private static final Pattern HASH =
            Pattern.compile("(?<![\\w\"=/-])(?=[a-f]*\\d)(?=\\d*[a-f])([0-9a-f]{7,12}|[0-9a-f]{40})(?![\\w-])");

    @Test
    void noPageNamesACommit() {
        List<Page> pages = Page.all().stream()
                .filter(page -> !PAGES_ON_RELEASES.contains(page.toString().replace('\\', '/')))
                .toList();

        assertThat(pages).hasSizeGreaterThan(20);
        assertThat(pages.stream().flatMap(page -> hashes(page.text()).map(hash -> page + ": " + hash)))
                .isEmpty();
    }

    @Test
    void aHashIsToldFromNumbersWordsAndIds() {
        assertThat(
                        hashes(
                                "Up to 1a2b3c4d, `7047a3e71`: 67108864 defaced 123e4567-e89b-12d3-a456-426614174a00 \"5f3c9a1b\""))
                .containsExactly("1a2b3c4d", "7047a3e71");
    }

    private static Stream<String> hashes(String text) {
        return HASH.matcher(text).results().map(MatchResult::group);
    }
}
