package com.example.post;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/** jOOQ is here for one example. Spring Boot would set it up in every application of the module, and fail in those with several databases. */
class WithoutJooqBeans implements AutoConfigurationImportFilter {

    @Override
    public boolean[] match(@Nullable String[] candidates, AutoConfigurationMetadata metadata) {
        boolean[] matches = new boolean[candidates.length];
        for (int i = 0; i < candidates.length; i++) {
            String name = candidates[i];
            matches[i] = name == null || !name.endsWith(".JooqAutoConfiguration");
        }
        return matches;
    }
}
