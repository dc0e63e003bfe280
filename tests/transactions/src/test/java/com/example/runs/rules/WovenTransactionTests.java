package com.example.runs.rules;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Postgres;
import com.example.runs.bare.Bare;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.job.Durable;
import dev.inlay.job.JobRun;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.aspectj.lang.JoinPoint;
import org.aspectj.weaver.tools.GeneratedClassHandler;
import org.aspectj.weaver.tools.WeavingAdaptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.AdviceMode;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.aspectj.AnnotationTransactionAspect;

/** A transaction that AspectJ has woven into the method, so that the bean has no proxy. */
class WovenTransactionTests {

    @Import(Bare.class)
    @EnableScheduling
    @EnableTransactionManagement(mode = AdviceMode.ASPECTJ)
    public static class Application {

        @Bean
        Callable<?> work() {
            return () -> {
                Script.run("woven");
                return null;
            };
        }
    }

    /** Defines a woven copy of one class, and the classes that the weaver generates for it. */
    private static final class Weaver extends ClassLoader implements GeneratedClassHandler {

        Weaver() {
            super(WovenTransactionTests.class.getClassLoader());
        }

        Class<?> weave(Class<?> type) throws IOException {
            URL jdk = Path.of(System.getProperty("java.home"), "lib", "jrt-fs.jar")
                    .toUri()
                    .toURL();
            URL[] libraries = Stream.concat(
                            Stream.of(jdk),
                            Stream.of(
                                            type,
                                            Transactional.class,
                                            AnnotationTransactionAspect.class,
                                            Durable.class,
                                            Bean.class,
                                            Autowired.class,
                                            Ordered.class,
                                            AopUtils.class,
                                            JoinPoint.class)
                                    .map(Weaver::locationOf))
                    .toArray(URL[]::new);
            URL[] aspects = {locationOf(AnnotationTransactionAspect.class)};
            try (InputStream file = getResourceAsStream(type.getName().replace('.', '/') + ".class")) {
                byte[] woven =
                        new WeavingAdaptor(this, libraries, aspects).weaveClass(type.getName(), file.readAllBytes());
                return defineClass(type.getName(), woven, 0, woven.length);
            }
        }

        private static URL locationOf(Class<?> type) {
            return type.getProtectionDomain().getCodeSource().getLocation();
        }

        @Override
        public void acceptClass(String name, byte[] original, byte[] woven) {
            defineClass(name, woven, 0, woven.length);
        }
    }

    @Test
    void aWovenMethodCommitsExactlyOnce(@TempDir Path home) throws IOException {
        Class<?> woven = new Weaver().weave(Bookings.class);
        try (HikariDataSource pool = Instance.pool(Postgres.newDatabase(), 4);
                Instance app = Instance.start(
                        Application.class, Access.JDBC, pool, home, context -> context.registerBean(woven))) {
            Script.named("woven", (id, run) -> {
                app.notes().add(id, run);
                if (run == 1) {
                    throw new IOException("no space");
                }
                Script.failAfterCommit();
            });

            eventually(() -> assertThat(app.jobs().runNow("book")).isTrue());

            eventually(() -> assertThat(app.jobs().runs("book", 9))
                    .extracting(JobRun::state)
                    .containsExactlyInAnyOrder(JobRun.State.FAILED, JobRun.State.SUCCEEDED));
            assertThat(app.notes().runsOf("woven")).containsExactly(2);
            assertThat(AopUtils.isAopProxy(app.bean(woven))).isFalse();
        }
    }
}
