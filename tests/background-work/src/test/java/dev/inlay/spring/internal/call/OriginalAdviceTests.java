package dev.inlay.spring.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;

/** Without {@code inlay.background.spring-advice}, a released program keeps its order of advice, and is warned. */
class OriginalAdviceTests {

    public static class Desk {
        @Async
        public void send() {}

        public void save() {}
    }

    @Test
    void an_async_method_without_a_result_is_not_awaited() {
        ProxyAdvice advice = new ProxyAdvice(Desk.class, ClassUtils.getMethod(Desk.class, "send"), false, false);
        assertThat(advice.isAsync()).isFalse();
        assertThat(advice.harm(null, false)).contains("its failure is lost");
    }

    @ParameterizedTest
    @CsvSource({"false, transaction", "true, aspect"})
    void the_transaction_of_an_activity_precedes_all_aspects(boolean followsSpring, String first) throws Exception {
        ProxyFactory factory = new ProxyFactory(new Desk());
        List<String> entered = new ArrayList<>();
        factory.addAdvice((MethodInterceptor) call -> entered.add("aspect") ? call.proceed() : null);
        factory.addAdvice(new TransactionInterceptor());
        Desk desk = (Desk) factory.getProxy();
        ProxyAdvice advice =
                new ProxyAdvice(Desk.class, ClassUtils.getMethod(Desk.class, "save"), followsSpring, false);
        assertThat(advice.harm(desk, true) == null).isEqualTo(followsSpring);

        advice.callWith(rest -> entered.add("transaction") ? rest.call() : null, desk, () -> {
            desk.save();
            return null;
        });

        assertThat(entered).hasSize(2).startsWith(first);
    }
}
