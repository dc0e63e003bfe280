package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.lock.BlockingLockClient;
import dev.inlay.lock.LockClient;
import dev.inlay.spring.internal.redis.InlayRedisAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The lock store of an application that configures none. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class DefaultLockStoreTests {

    @TempDir
    Path home;

    private ApplicationContextRunner application() {
        return new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(InlayAutoConfiguration.class, InlayRedisAutoConfiguration.class))
                .withPropertyValues("HOME=" + home, "spring.application.name=shop");
    }

    private static BlockingLockClient locks(AssertableApplicationContext context) {
        return context.getBean(LockClient.class).blocking();
    }

    @Test
    void isAFileThatIsOpenedAtTheFirstLockAndSaysHowFarItReaches(CapturedOutput output) {
        application().run(first -> {
            assertThat(home.resolve(".inlay/locks.db")).doesNotExist();
            assertThat(output).doesNotContain("only processes on this machine");

            assertThat(locks(first).tryLock("report")).isPresent();

            assertThat(output).contains("only processes on this machine");
            application()
                    .run(second -> assertThat(locks(second).tryLock("report")).isEmpty());
        });
    }

    @Test
    void aStateStoreWithASimilarNameIsNoTypo(CapturedOutput output) {
        application()
                .withPropertyValues("inlay.components.bookstore.type=state.in-memory", "inlay.start.log=steps")
                .run(context -> assertThat(output)
                        .contains("The default component lockstore")
                        .doesNotContain("has another name"));
    }

    @Test
    void yieldsItsNameToAComponentOfAnyType() {
        application()
                .withPropertyValues("inlay.components.lockstore.type=state.in-memory")
                .run(context -> assertThatThrownBy(() -> locks(context).tryLock("report"))
                        .hasMessageContaining("there is no such component as 'lockstore'"));
    }

    @Test
    void isNoFileInKubernetes() {
        application()
                .withPropertyValues("spring.main.cloud-platform=kubernetes", "inlay.state.embedded=true")
                .run(context -> assertThatThrownBy(() -> locks(context).tryLock("report"))
                        .hasMessageContaining("there is no such component as 'lockstore'"));
    }

    @Test
    void isTheRedisOfTheApplication() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.start()) {
            application()
                    .withPropertyValues("spring.data.redis.port=" + redis.port())
                    .run(context -> {
                        assertThat(locks(context).tryLock("report")).isPresent();
                        assertThat(redis.commands().exists("lock||shop||report"))
                                .isOne();
                    });
        }
    }
}
