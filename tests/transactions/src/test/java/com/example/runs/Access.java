package com.example.runs;

/** How an application uses its database. */
public enum Access {
    JDBC,
    JPA
}
