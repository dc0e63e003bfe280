package dev.inlay.spring.data;

import org.springframework.data.repository.ListCrudRepository;
import org.springframework.data.repository.ListPagingAndSortingRepository;
import org.springframework.data.repository.NoRepositoryBean;

/**
 * A repository whose entities are JSON values in a state store, under the key {@code <key space>:<id>}. {@link
 * EnableStateRepositories} implements the interfaces that extend it.
 *
 * <p>A {@code @Version} of type {@code String} is the ETag of the value. One of type {@code long} or {@code int} is a counter in the
 * value, whose update the ETag guards. Methods without an id list the keys of the key space; derived queries also read all its values.
 *
 * <p>Thread-safe. All methods block, and fail with an {@link IllegalStateException} on an event loop.
 *
 * @param <T> the entity
 * @param <I> its id: {@code String}, {@code UUID}, {@code Long}, {@code Integer} or an enum
 */
@NoRepositoryBean
public interface StateRepository<T, I> extends ListCrudRepository<T, I>, ListPagingAndSortingRepository<T, I> {}
