package dev.inlay.spring.internal.sql;

import dev.inlay.spring.internal.transaction.SqlDatabase;
import java.util.List;

/** The databases that the application has transactions in, with JDBC or R2DBC. */
public interface ApplicationDatabases {

    /** Creates the beans of the databases and their transaction managers, if they do not exist yet. */
    List<SqlDatabase> all();
}
