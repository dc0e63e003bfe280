package dev.inlay.job.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.model.KeyRange;
import org.junit.jupiter.api.Test;

class KeyRangeTests {

    @Test
    void endsBeforeTheFirstKeyWithAnotherPrefix() {
        assertThat(KeyRange.of("app||")).isEqualTo(new KeyRange("app||", "app|}"));
        assertThat(KeyRange.of("a\uD7FF")).isEqualTo(new KeyRange("a\uD7FF", "a\uE000"));
        assertThat(KeyRange.of("a" + Character.toString(Character.MAX_CODE_POINT))
                        .to())
                .isEqualTo("b");
    }
}
