package dev.inlay.spring.internal.data;

import org.springframework.data.annotation.Id;
import org.springframework.data.redis.core.RedisHash;
import org.springframework.data.repository.CrudRepository;

/** A repository of Spring Data Redis. {@code @RedisHash} is a {@code @KeySpace}, too. */
interface Visitors extends CrudRepository<Visitors.Visitor, String> {

    @RedisHash("visitor")
    record Visitor(@Id String id, String name) {}
}
