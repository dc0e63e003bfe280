package dev.inlay.component.postgres.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.support.ErrorMessages;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the JDBC driver from a copy of its jar if the class path lacks it. Maven leaves the driver out of an application that declares it
 * with the scope {@code test}, as those with R2DBC and Testcontainers do.
 */
final class DriverLoader extends ClassLoader {

    private static final String ADAPTER = DriverLoader.class.getPackageName() + ".PgJdbc";
    private static final String SUFFIX = ".class";

    private static volatile @Nullable JdbcDriver loaded;

    /** By their names. They are in memory, because a jar within a jar can only be read from its beginning. */
    private final Map<String, byte[]> classes = new HashMap<>();

    private DriverLoader() throws IOException {
        super("inlay-postgresql", DriverLoader.class.getClassLoader());
        try (InputStream adapter = open("PgJdbc" + SUFFIX);
                ZipInputStream jar = new ZipInputStream(open("postgresql.jar"))) {
            classes.put(ADAPTER, adapter.readAllBytes());
            for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                String path = entry.getName();
                if (path.startsWith("org/postgresql/") && path.endsWith(SUFFIX)) {
                    String name = path.substring(0, path.length() - SUFFIX.length());
                    classes.put(name.replace('/', '.'), jar.readAllBytes());
                }
            }
        }
    }

    static JdbcDriver driver() {
        JdbcDriver driver = loaded;
        return driver == null ? load() : driver;
    }

    private static synchronized JdbcDriver load() {
        JdbcDriver driver = loaded;
        if (driver == null) {
            try {
                driver = isOnClassPath() ? new PgJdbc(false) : new DriverLoader().adapter();
            } catch (IOException | SQLException | ReflectiveOperationException e) {
                throw new InvalidComponentException("the JDBC driver cannot be loaded: " + ErrorMessages.of(e)
                        + " (expected: the dependency org.postgresql:postgresql, without the scope test)");
            }
            loaded = driver;
        }
        return driver;
    }

    private static boolean isOnClassPath() {
        try {
            Class.forName("org.postgresql.Driver");
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    private static InputStream open(String resource) throws IOException {
        InputStream content = DriverLoader.class.getResourceAsStream(resource);
        if (content == null) {
            throw new FileNotFoundException("the resource " + resource + " is missing");
        }
        return content;
    }

    private JdbcDriver adapter() throws ReflectiveOperationException {
        return loadClass(ADAPTER)
                .asSubclass(JdbcDriver.class)
                .getConstructor(boolean.class)
                .newInstance(true);
    }

    /** Its own classes come first: the parent has the adapter too, but could not link it. */
    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        byte[] code = classes.get(name);
        if (code == null) {
            return super.loadClass(name, resolve);
        }
        Class<?> defined = findLoadedClass(name);
        return defined == null ? defineClass(name, code, 0, code.length) : defined;
    }
}
