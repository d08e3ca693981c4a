-- The tables of NGrid's outbox for MySQL. Copy these statements into a migration of the application.

CREATE TABLE IF NOT EXISTS ngrid_outbox (
  id          BIGINT AUTO_INCREMENT PRIMARY KEY,
  token       BIGINT NOT NULL,
  cluster_id  VARCHAR(36) CHARACTER SET ascii,
  destination VARCHAR(255) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  key_hash    BIGINT,
  content     MEDIUMBLOB NOT NULL,
  created_at  BIGINT NOT NULL,
  attempts    INTEGER DEFAULT 0 NOT NULL,
  retry_at    BIGINT,
  last_error  VARCHAR(1000),
  INDEX ngrid_outbox_destination (destination, id),
  INDEX ngrid_outbox_refused (key_hash, retry_at)
) ENGINE = InnoDB;

-- The outbox inserts the only row.
CREATE TABLE IF NOT EXISTS ngrid_outbox_id (
  only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
  id       BIGINT NOT NULL
) ENGINE = InnoDB;
