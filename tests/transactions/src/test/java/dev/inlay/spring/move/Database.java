package dev.inlay.spring.move;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The database of the cluster into which data moves. */
record Database(String store, String url) {

    Stream<String> cluster() {
        return Stream.of("spring.datasource.url=" + url, "inlay.cluster.store=" + store);
    }

    /** Without a property of Inlay. */
    Stream<String> dataSource() {
        return Stream.of("spring.datasource.url=" + url);
    }

    List<String> moving(Source source) {
        String from = "inlay.cluster.move-from=" + (source == Source.FILE ? "file" : "redis");
        return Stream.concat(Stream.concat(cluster(), source.connection()), Stream.of(from))
                .toList();
    }

    JdbcTemplate jdbc() {
        return new JdbcTemplate(new DriverManagerDataSource(url));
    }

    long count(String rows) {
        return jdbc().queryForObject("select count(*) from " + rows, Long.class);
    }
}
