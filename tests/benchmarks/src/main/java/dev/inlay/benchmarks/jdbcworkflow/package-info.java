/** Workflows in an application with a {@code DataSource}, compared with DBOS. The package is separate, because an application finds all workflows in its own. */
@NullMarked
package dev.inlay.benchmarks.jdbcworkflow;

import org.jspecify.annotations.NullMarked;
