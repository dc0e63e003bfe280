package dev.inlay.spring.internal.method;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Test;

class MethodAnnotationsTests {

    @Retention(RetentionPolicy.RUNTIME)
    @interface Sought {}

    @Retention(RetentionPolicy.RUNTIME)
    @Sought
    @interface Composed {}

    interface Contract {
        @Composed
        default void handle() {}
    }

    interface WiderContract extends Contract {}

    static class Base implements WiderContract {}

    static class Bean extends Base {
        @Override
        public void handle() {}
    }

    private final MethodAnnotations annotations = new MethodAnnotations();

    @Test
    void findsAMetaAnnotationAnywhereInTheHierarchy() {
        assertThat(annotations.mayHave(Bean.class, Sought.class)).isTrue();
    }

    @Test
    void rulesOutAClassWithOtherAnnotations() {
        assertThat(annotations.mayHave(MethodAnnotationsTests.class, Sought.class))
                .isFalse();
    }
}
