package dev.inlay.benchmarks.rig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.jdbc.DataSourceBuilder;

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
        DataSource pool =
                DataSourceBuilder.create().url(url).username(Postgres.USER).build();
        // By name, because only the JVM of DBOS has the class.
        new Binder(new MapConfigurationPropertySource(Map.of("maximum-pool-size", size)))
                .bind("", Bindable.ofInstance(pool));
        return pool;
    }
}
