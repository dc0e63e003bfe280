package dev.inlay.benchmarks.rig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.util.ClassUtils;

/** What a JVM with DBOS needs. */
public final class DbosSetup {

    private DbosSetup() {}

    /** Returns the folder with the jars that DBOS depends on. */
    public static Path libraries(Rig rig) {
        Path libraries = rig.settings().repository().resolve("tests/benchmarks/target/dbos");
        if (!Files.isDirectory(libraries)) {
            throw new IllegalStateException("DBOS needs the jars in " + libraries + ", which the profile bench copies");
        }
        return libraries;
    }

    /** Returns a pool of HikariCP. */
    public static DataSource pool(String url, int size) {
        // By name, because only the JVM of DBOS has the class.
        Class<?> hikari = ClassUtils.resolveClassName("com.zaxxer.hikari.HikariDataSource", null);
        Map<String, Object> settings = Map.of("jdbc-url", url, "username", Postgres.USER, "maximum-pool-size", size);
        return new Binder(new MapConfigurationPropertySource(settings))
                .bindOrCreate("", hikari.asSubclass(DataSource.class));
    }
}
