package dev.inlay.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.support.DetachedThreads;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;

class DetachedThreadsTests {

    @Test
    void aThreadHasTheContextClassLoaderOfWhoeverHasCreatedItsFactory() {
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        ClassLoader ofExecutableJar = new ClassLoader(own) {};
        ThreadFactory factory;
        ThreadFactory ofScheduler;
        Thread single;
        Thread.currentThread().setContextClassLoader(ofExecutableJar);
        try {
            factory = DetachedThreads.factory("pool");
            ofScheduler = DetachedScheduler.sharedThreads("scheduler");
            single = DetachedThreads.create(() -> {}, "single");
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }

        assertThat(single.getContextClassLoader()).isSameAs(ofExecutableJar);
        assertThat(ofScheduler.newThread(() -> {}).getContextClassLoader()).isSameAs(ofExecutableJar);
        assertThat(factory.newThread(() -> {}).getContextClassLoader()).isSameAs(ofExecutableJar);
    }
}
