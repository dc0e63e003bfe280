package dev.inlay.internal.workflow.typed.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredNameTests {

    private static final StoredName INNER = new StoredName("Work.inner", List.of("Work.old"), true);

    @ParameterizedTest
    @CsvSource({
        "Work.inner, true",
        "Work.inner$shop, true",
        "Work.inner$renamed_module, true",
        "Work.inner-8Xq2abc, true",
        "Work.inner-8Xq2abc$shop, true",
        "Work.old$shop, true",
        "Work.innermost, false",
        "Work.inner-monthly, false",
        "Work.inner-other, false"
    })
    void aFunctionOfKotlinAnswersToTheManglingOfAnyBuild(String stored, boolean matches) {
        assertThat(INNER.matches(stored)).isEqualTo(matches);
        assertThat(INNER.replaying(stored)).isEqualTo(matches ? stored : "Work.inner");
    }

    @Test
    void aMethodOfJavaHasNoMangling() {
        assertThat(StoredName.of("Work.inner", List.of()).matches("Work.inner$shop"))
                .isFalse();
    }

    @Test
    void anExactNameTakesPrecedenceOverAMangledOne() {
        NameTable<String> table = new NameTable<>(new HashMap<>());
        table.add(INNER, "inner");
        table.add(StoredName.of("Work.inner-refunds", List.of()), "refunds");

        assertThat(table.get("Work.inner-refunds")).isEqualTo("refunds");
        assertThat(table.get("Work.inner$other")).isEqualTo("inner");
        assertThat(table.get("Work.outer")).isNull();
    }
}
