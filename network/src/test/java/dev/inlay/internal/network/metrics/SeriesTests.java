package dev.inlay.internal.network.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeriesTests {

    private final List<String> lookups = new ArrayList<>();
    private final Series<String> series = new Series<>(2, values -> {
        lookups.add(String.join("+", values));
        return String.join("+", values);
    });

    @Test
    void onlyFewAndShortValuesAreRemembered() {
        String huge = "x".repeat(300);
        for (int round = 0; round < 2; round++) {
            // "Aa" and "BB" have the same hash.
            for (String value : List.of(huge, "Aa", "BB", "third")) {
                assertThat(series.of(new String[] {"GET", value})).isEqualTo("GET+" + value);
            }
        }

        assertThat(lookups).containsExactly("GET+" + huge, "GET+Aa", "GET+BB", "GET+third", "GET+" + huge, "GET+third");
    }
}
