/** Opens connections as the application's {@code DataSource} does, outside its pool. */
@NullMarked
package dev.inlay.spring.internal.datasource;

import org.jspecify.annotations.NullMarked;
