package dev.inlay.services.mysql;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentFactory;
import dev.inlay.internal.sql.ApplicationConnections;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.lang.reflect.Constructor;
import java.sql.DriverManager;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Creates components as the starter does, on the connections of an application, and closes those that it has opened. */
final class Components implements AfterEachCallback {

    private static final ConnectionSource.Opener DRIVER = DriverManager::getConnection;

    private final List<Component> opened = new CopyOnWriteArrayList<>();

    private record Source(String url, Opener opener) implements ConnectionSource, ApplicationConnections {

        @Override
        public ConnectionSource source() {
            return this;
        }

        @Override
        public String address() {
            return url.replaceAll(".*//|\\?.*", "");
        }

        @Override
        public Login login() {
            return new Login(url, new Properties(), opener, List.of());
        }

        @Override
        public boolean isSchemaKnown() {
            return true;
        }
    }

    /** @param kind as in the name of the factory, such as {@code LockStore} */
    static TestManifest manifest(String kind, String url) {
        return TestManifest.of(factory(kind, url));
    }

    /** On a data source of the driver, which ignores Inlay's properties. */
    static TestManifest withFixedSettings(String kind, String url) {
        return TestManifest.of(factory(kind, new Source(url, (changed, ignored) -> DriverManager.getConnection(url))));
    }

    static ComponentFactory factory(String kind, String url) {
        return factory(kind, new Source(url, DRIVER));
    }

    private static ComponentFactory factory(String kind, Source source) {
        try {
            Constructor<?> factory = Class.forName("dev.inlay.component.mysql.internal.MySql" + kind + "Factory")
                    .getDeclaredConstructor(Supplier.class);
            factory.setAccessible(true);
            Supplier<ApplicationConnections> application = () -> source;
            return (ComponentFactory) factory.newInstance(application);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(kind, e);
        }
    }

    <C extends Component> C open(TestManifest manifest, Class<C> kind) {
        C component = manifest.create(kind);
        opened.add(component);
        Calls.await(component.init());
        return component;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        opened.forEach(component -> Calls.await(component.close()));
        opened.clear();
    }
}
