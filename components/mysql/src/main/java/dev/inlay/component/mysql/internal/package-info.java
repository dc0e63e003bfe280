/** State in MySQL and MariaDB. */
@NullMarked
package dev.inlay.component.mysql.internal;

import org.jspecify.annotations.NullMarked;
