package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptTextTests {

    @Test
    void onlyTheFirstUseOfAParameterBecomesAMarker() {
        ScriptText text = ScriptText.of("select $2, $1, $2, a$1, doc ?| $3; -- end");

        assertThat(text.jdbc()).isEqualTo("select  ? ,  ? , $1, a$1, doc ??|  ? ");
        assertThat(text.indexes()).containsExactly(1, 0, 2);
        assertThat(text.isOneStatement()).isTrue();
    }

    @Test
    void quotesAndCommentsStayAsTheyAre() {
        String sql = "select '$1;?', E'\\'$1', \"$1?\", $f$ $1; ? $f$, $$?$$ /* $1 /* ; */ ? */ -- $1;?\n - 1";

        assertThat(ScriptText.of(sql)).isEqualTo(new ScriptText(sql, List.of(), true));
        assertThat(ScriptText.of(sql + "; select 1").isOneStatement()).isFalse();
        assertThat(ScriptText.of("select 'open $1").indexes()).isEmpty();
    }
}
