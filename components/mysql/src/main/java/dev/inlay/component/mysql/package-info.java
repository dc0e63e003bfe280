/** State in MySQL and MariaDB. */
@NullMarked
package dev.inlay.component.mysql;

import org.jspecify.annotations.NullMarked;
