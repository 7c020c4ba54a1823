command: java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar target/orders.jar
input: orders
proxy: 127.0.0.1:15432
env:
  SPRING_DATASOURCE_URL: jdbc:postgresql://{proxy}/postgres?currentSchema=run{run}
before-run: psql postgres://postgres@{proxy} -c 'drop schema if exists run{run} cascade; create schema run{run}'
results: psql postgres://postgres@{proxy} -Atc 'select id from run{run}.orders'
