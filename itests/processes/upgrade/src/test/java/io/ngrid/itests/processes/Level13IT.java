package io.ngrid.itests.processes;

import org.junit.jupiter.api.Tag;

/** This build reads the data directories, the backups and the export of release 1.10.0, and serves its messages to a JMS client. */
@Tag("slow")
class Level13IT extends OwnedAndDamagedDataCases {
    Level13IT() {
        super(Release.LEVEL_13);
    }
}
