package dev.inlay.internal.job.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names of tasks and ids of failed triggers store these tags, so a search would miss them after a change. */
class SearchTagsTests {

    @ParameterizedTest
    @CsvSource({
        "Mail for order 4711, de650cf3",
        "' ORDER-4711 ', de650173",
        "12 of A7-2027 and 1999, 5313ef69",
        "Newsletter, dd6f4dd6"
    })
    void aTagStaysAsItWasStored(String text, String tag) {
        assertThat(SearchTags.of(text)).isEqualTo(tag);
        assertThat(TaskNames.tagOf(TaskNames.withLabel("Mails.send", text))).isEqualTo(tag);
    }
}
