-- An order has no price until the worker has handled it.
create table if not exists orders (id bigint primary key, item varchar(100) not null, price bigint);
create table if not exists reports (token bigint primary key, orders bigint not null, cents bigint not null);
