package dev.inlay.component.postgres.internal;

import dev.inlay.component.postgres.internal.PostgresConnector.Host;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.ConnectionSource.Login;
import dev.inlay.internal.sql.JdbcUrl;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Connects with the driver, URL and properties of the application, except for those that would change what the components' SQL does. */
record ApplicationHosts(ConnectionSource source, Duration connectTimeout, boolean isCaching)
        implements PostgresConnector.Hosts {

    private static final Pattern SEVERAL_HOSTS =
            Pattern.compile("(?<scheme>[^/?]*//)(?<hosts>[^/?@]*,[^/?@]*)(?<rest>/.*)");

    @Override
    public List<Host> current() throws SQLException {
        Login login = source.login();
        Properties pooled = new Properties();
        pooled.setProperty("ApplicationName", "inlay");
        pooled.setProperty("tcpKeepAlive", "true");
        pooled.putAll(login.properties());

        Map<String, String> required = DriverProperties.required(login.url(), connectTimeout);
        Set<String> replaced = new HashSet<>(DriverProperties.OF_OTHER_STATEMENTS);
        replaced.addAll(required.keySet());
        replaced.add("maxResultBuffer");
        replaced.forEach(pooled::remove);
        pooled.putAll(required);
        pooled.setProperty("prepareThreshold", "0");

        // The parameters of a URL take precedence over the properties.
        String url = new JdbcUrl(login.url()).without(replaced);
        Matcher several = SEVERAL_HOSTS.matcher(url);
        return several.matches()
                ? Arrays.stream(several.group("hosts").split(",", -1))
                        .map(host -> host(host, several.group("scheme") + host + several.group("rest"), pooled, login))
                        .toList()
                : List.of(host(source.address(), url, pooled, login));
    }

    @Override
    public String url() {
        return source.url();
    }

    private Host host(String address, String url, Properties pooled, Login login) {
        Properties direct = (Properties) pooled.clone();
        direct.setProperty("prepareThreshold", isCaching ? "1" : "0");
        return new Host(
                address,
                new Login(url, direct, login.opener(), login.initSql()),
                new Login(url, pooled, login.opener(), login.initSql()));
    }
}
