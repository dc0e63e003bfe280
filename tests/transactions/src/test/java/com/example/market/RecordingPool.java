package com.example.market;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.testkit.internal.Proxies;
import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers the statements on its connections. */
final class RecordingPool extends HikariDataSource {

    final Set<String> statements = ConcurrentHashMap.newKeySet();

    @Override
    public Connection getConnection() throws SQLException {
        return recording(Connection.class, super.getConnection());
    }

    private <T> T recording(Class<T> type, T target) {
        return Proxies.proxy(type, (proxy, method, arguments) -> {
            if (method.getName().matches("prepare.*|execute.*")
                    && arguments != null
                    && arguments[0] instanceof String sql) {
                statements.add(sql);
            }
            try {
                Object result = method.invoke(target, arguments);
                return method.getName().equals("createStatement")
                        ? recording(Statement.class, (Statement) result)
                        : result;
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        });
    }
}
