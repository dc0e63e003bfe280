package com.example.market;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;

/** Stands for the driver of Testcontainers, which starts a container for each distinct URL. */
final class ContainerDriver implements Driver {

    final Set<String> started = ConcurrentHashMap.newKeySet();

    private volatile String target;

    /** A URL that leads to a running server, with parameters that Inlay removes from other URLs. */
    String urlFor(String server) {
        target = server;
        return "jdbc:tc:mysql:8.0:///shop?rewriteBatchedStatements=true&useServerPrepStmts=true";
    }

    @Override
    public boolean acceptsURL(String url) {
        return url.startsWith("jdbc:tc:");
    }

    @Override
    public Connection connect(String url, Properties properties) throws SQLException {
        if (!acceptsURL(url)) {
            return null;
        }
        started.add(url);
        return DriverManager.getConnection(target + "&" + url.substring(url.indexOf('?') + 1), properties);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties properties) {
        return new DriverPropertyInfo[0];
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() {
        return Logger.getGlobal();
    }
}
