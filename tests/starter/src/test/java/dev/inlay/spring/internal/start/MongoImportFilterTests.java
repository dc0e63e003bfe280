package dev.inlay.spring.internal.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.mock.env.MockEnvironment;

class MongoImportFilterTests {

    @ParameterizedTest
    @CsvSource({
        "none, none, true",
        "MongoStateStoreFactory, none, false",
        "MongoStateStoreFactory, spring.data.mongodb.uri, true",
        "MongoStateStoreFactory, spring.mongodb.host, true",
        "MongoStateStoreFactory ReactiveMongoTemplate, none, true",
        "MongoStateStoreFactory ReactiveMongoTemplate MongoClient, none, false",
        "MongoStateStoreFactory ReactiveMongoTemplate MongoClient, spring.mongodb.uri, true"
    })
    void springBootCreatesAReactiveClientOnlyForApplicationsThatUseIt(
            String classes, String property, boolean isCreated) {
        List<String> present = List.of(classes.split(" ", -1));
        MongoImportFilter filter =
                new MongoImportFilter((name, loader) -> present.contains(name.substring(name.lastIndexOf('.') + 1)));
        filter.setEnvironment(new MockEnvironment().withProperty(property, "any"));
        String[] candidates = {
            "org.springframework.boot.autoconfigure.mongo.MongoReactiveAutoConfiguration",
            "org.springframework.boot.mongodb.autoconfigure.MongoReactiveAutoConfiguration",
            "org.springframework.boot.autoconfigure.mongo.MongoAutoConfiguration"
        };

        assertThat(filter.match(candidates, mock(AutoConfigurationMetadata.class)))
                .containsExactly(isCreated, isCreated, true);
    }

    @Test
    void springBootFindsTheFilter() {
        assertThat(SpringFactoriesLoader.forDefaultResourceLocation().load(AutoConfigurationImportFilter.class))
                .hasAtLeastOneElementOfType(MongoImportFilter.class);
    }
}
