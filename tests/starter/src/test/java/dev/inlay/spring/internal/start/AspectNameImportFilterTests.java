package dev.inlay.spring.internal.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.resilience4j.retry.RetryConfig;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

class AspectNameImportFilterTests {

    private static final String LIMITER =
            "io.github.resilience4j.springboot3.ratelimiter.autoconfigure.RateLimiterAutoConfiguration";
    private static final List<String> CANDIDATES = List.of(
            LIMITER,
            "io.github.resilience4j.springboot3.retry.autoconfigure.RetryAutoConfiguration",
            "com.example.ratelimiter.OwnAutoConfiguration");

    private static Collection<String> unwanted(String bean, Class<?> type, boolean hasAspectJ) {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerBeanDefinition(bean, new RootBeanDefinition(type));
        AspectNameImportFilter filter = new AspectNameImportFilter((name, classes) -> hasAspectJ);
        filter.setBeanFactory(beans);
        return filter.unwanted(CANDIDATES);
    }

    @Test
    void anAspectOfTheApplicationKeepsItsName() {
        assertThat(unwanted("rateLimiterAspect", Object.class, true)).containsExactly(LIMITER);
    }

    @Test
    void withoutAConflictNothingIsLeftOut() {
        assertThat(unwanted("rateLimiterAspect", Object.class, false)).isEmpty();
        assertThat(unwanted("rateLimiterAspect", RetryConfig.class, true)).isEmpty();
        assertThat(unwanted("auditAspect", Object.class, true)).isEmpty();
    }
}
