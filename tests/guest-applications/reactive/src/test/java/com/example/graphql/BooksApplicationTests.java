package com.example.graphql;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.graphql.test.autoconfigure.tester.AutoConfigureHttpGraphQlTester;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.graphql.test.tester.HttpGraphQlTester;

@SpringBootTest
@AutoConfigureHttpGraphQlTester
class BooksApplicationTests {

    @Test
    void findsBooksByAuthor(@Autowired HttpGraphQlTester graphql) {
        graphql.document("{ books(author: \"Jane Austen\") { title } }")
                .execute()
                .path("books[*].title")
                .entityList(String.class)
                .containsExactly("Emma");
    }
}
