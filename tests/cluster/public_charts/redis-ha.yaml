# Values for charts/redis-ha 4.39.0 of github.com/DandyDeveloper/charts. This tag is its default.
image:
  tag: 8.8.0-alpine
redis:
  config:
    protected-mode: "no" # the makers' image is compiled with this default, the lab's is not
