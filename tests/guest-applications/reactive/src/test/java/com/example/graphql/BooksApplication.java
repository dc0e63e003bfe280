package com.example.graphql;

import java.util.List;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisReactiveAutoConfiguration;
import org.springframework.graphql.data.method.annotation.Argument;
import org.springframework.graphql.data.method.annotation.QueryMapping;
import org.springframework.stereotype.Controller;

/** Serves a GraphQL API. */
@SpringBootApplication(exclude = {DataRedisAutoConfiguration.class, DataRedisReactiveAutoConfiguration.class})
public class BooksApplication {

    record Book(String title, String author) {}

    @Controller
    static class Books {

        private final List<Book> books =
                List.of(new Book("Emma", "Jane Austen"), new Book("Middlemarch", "George Eliot"));

        @QueryMapping
        List<Book> books(@Argument String author) {
            return books.stream().filter(book -> book.author().equals(author)).toList();
        }
    }
}
