package dev.inlay.component.sqlite.internal.name;

import dev.inlay.peer.NameResolver;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.name.NameResolverKit;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import reactor.test.scheduler.VirtualTimeScheduler;

class SqliteNameResolverKitTests extends NameResolverKit {

    @TempDir
    Path folder;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    @Override
    protected NameResolver createResolver() {
        return TestManifest.of("nameresolution.sqlite")
                .with("connectionString", folder.resolve("registry.db").toString())
                .at(TimeSource.of(clock))
                .create(NameResolver.class);
    }

    @Override
    protected void letTimePass(Duration time) {
        clock.advanceTimeBy(time);
    }
}
